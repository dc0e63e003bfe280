/** Plumbing of the PostgreSQL components. */
@NullMarked
package dev.inlay.component.postgres.internal;

import org.jspecify.annotations.NullMarked;
