/** Keeps the R2DBC driver of the PostgreSQL components from changing what Spring Boot configures. Not API. */
@NullMarked
package dev.inlay.spring.internal.r2dbc;

import org.jspecify.annotations.NullMarked;
