/** PostgreSQL with a standby, and PgBouncer, as processes for tests. */
@NullMarked
package dev.inlay.testkit.internal.postgres;

import org.jspecify.annotations.NullMarked;
