/** The extension point for HTTP middleware. */
@NullMarked
package dev.inlay.middleware;

import org.jspecify.annotations.NullMarked;
