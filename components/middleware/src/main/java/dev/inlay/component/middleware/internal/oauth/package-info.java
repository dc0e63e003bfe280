/**
 * Middleware that verifies tokens or adds them to requests: {@code bearer}, {@code oauth2}, {@code oauth2clientcredentials}.
 */
@NullMarked
package dev.inlay.component.middleware.internal.oauth;

import org.jspecify.annotations.NullMarked;
