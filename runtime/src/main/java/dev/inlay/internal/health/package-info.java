/** Tracks and reports the readiness of a runtime. */
@NullMarked
package dev.inlay.internal.health;

import org.jspecify.annotations.NullMarked;
