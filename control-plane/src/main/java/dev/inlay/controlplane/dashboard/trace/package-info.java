/** Receives spans, or copies them from Zipkin. */
@NullMarked
package dev.inlay.controlplane.dashboard.trace;

import org.jspecify.annotations.NullMarked;
