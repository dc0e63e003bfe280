/** The filter pipelines before the HTTP API and before the application. */
@NullMarked
package dev.inlay.internal.middleware;

import org.jspecify.annotations.NullMarked;
