/** The statements and rows of a scheduler's tables. */
@NullMarked
package dev.inlay.internal.job.store.sql;

import org.jspecify.annotations.NullMarked;
