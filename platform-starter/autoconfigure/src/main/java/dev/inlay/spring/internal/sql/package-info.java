/** The adapters from {@link dev.inlay.internal.sql.Sql} to the connections and transactions of the application. */
@NullMarked
package dev.inlay.spring.internal.sql;

import org.jspecify.annotations.NullMarked;
