/**
 * Observations for metrics and traces, their names and keys, and the propagation of trace context.
 */
@NullMarked
package dev.inlay.internal.telemetry;

import org.jspecify.annotations.NullMarked;
