/**
 * The one way to an SQL database: {@link dev.inlay.internal.sql.Database} for Inlay's own connections, {@link
 * dev.inlay.internal.sql.Sql} for statements that may also run in a transaction of the application, and the {@link
 * dev.inlay.internal.sql.Migrator}. It knows no driver.
 */
@NullMarked
package dev.inlay.internal.sql;

import org.jspecify.annotations.NullMarked;
