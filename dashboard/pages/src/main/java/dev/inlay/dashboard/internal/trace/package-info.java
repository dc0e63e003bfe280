/** Spans that applications send, kept in memory. */
@NullMarked
package dev.inlay.dashboard.internal.trace;

import org.jspecify.annotations.NullMarked;
