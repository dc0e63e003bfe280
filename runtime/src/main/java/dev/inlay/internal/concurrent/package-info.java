/** Batched writes and concurrency limits, for building blocks, components and the control plane. */
@NullMarked
package dev.inlay.internal.concurrent;

import org.jspecify.annotations.NullMarked;
