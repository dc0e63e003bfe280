/** Calls the application over HTTP or gRPC, and checks its health. */
@NullMarked
package dev.inlay.internal.network.app;

import org.jspecify.annotations.NullMarked;
