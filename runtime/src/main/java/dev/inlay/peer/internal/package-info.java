/** Credentials for other packages of the runtime, which do not know gRPC. No API. */
@NullMarked
package dev.inlay.peer.internal;

import org.jspecify.annotations.NullMarked;
