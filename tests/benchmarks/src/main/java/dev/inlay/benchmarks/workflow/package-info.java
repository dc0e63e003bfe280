/** Workflows through Dapr's Java SDK. */
@NullMarked
package dev.inlay.benchmarks.workflow;

import org.jspecify.annotations.NullMarked;
