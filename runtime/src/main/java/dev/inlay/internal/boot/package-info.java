/** Creates a runtime from its settings, chooses its topology, and starts and stops its parts. */
@NullMarked
package dev.inlay.internal.boot;

import org.jspecify.annotations.NullMarked;
