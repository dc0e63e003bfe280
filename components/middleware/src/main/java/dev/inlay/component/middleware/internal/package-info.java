/**
 * HTTP middleware for the pipelines of a Configuration: {@code middleware.http.…}.
 */
@NullMarked
package dev.inlay.component.middleware.internal;

import org.jspecify.annotations.NullMarked;
