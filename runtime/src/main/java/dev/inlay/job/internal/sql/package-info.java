/** The statements and rows of a scheduler's tables, in PostgreSQL or SQLite. */
@NullMarked
package dev.inlay.job.internal.sql;

import org.jspecify.annotations.NullMarked;
