/** What a scheduler expects of its database. */
@NullMarked
package dev.inlay.job.internal.store;

import org.jspecify.annotations.NullMarked;
