/** The statements and rows of a scheduler's tables, for any driver. */
@NullMarked
package dev.inlay.job.internal.sql;

import org.jspecify.annotations.NullMarked;
