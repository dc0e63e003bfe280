/** The server of the HTTP API, and the routes that only it serves. */
@NullMarked
package dev.inlay.internal.network.api.http;

import org.jspecify.annotations.NullMarked;
