/** What a scheduler expects of its database. */
@NullMarked
package dev.inlay.internal.job.store;

import org.jspecify.annotations.NullMarked;
