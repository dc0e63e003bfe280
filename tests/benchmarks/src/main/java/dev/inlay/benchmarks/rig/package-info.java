/** The servers, sidecars and clients that the benchmarks share. */
@NullMarked
package dev.inlay.benchmarks.rig;

import org.jspecify.annotations.NullMarked;
