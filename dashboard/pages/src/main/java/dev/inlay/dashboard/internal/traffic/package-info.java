/** Who calls whom, how often and how fast, computed from the metrics of the runtimes. No clock, thread or socket. */
@NullMarked
package dev.inlay.dashboard.internal.traffic;

import org.jspecify.annotations.NullMarked;
