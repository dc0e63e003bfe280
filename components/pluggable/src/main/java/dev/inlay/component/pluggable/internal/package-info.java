/**
 * Dapr's pluggable components: components that run as processes of their own, written in any language, and serve Dapr's
 * component protocol (gRPC) on a Unix domain socket.
 */
@NullMarked
package dev.inlay.component.pluggable.internal;

import org.jspecify.annotations.NullMarked;
