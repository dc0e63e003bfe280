/** Metrics with Dapr's names and labels, so that dashboards and alerts for Dapr work unchanged. */
@NullMarked
package dev.inlay.internal.network.metrics;

import org.jspecify.annotations.NullMarked;
