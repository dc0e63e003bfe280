/** Components that are not in the jar of the sidecar, because every class in it costs memory, used or not. */
@NullMarked
package dev.inlay.sidecar.modules;

import org.jspecify.annotations.NullMarked;
