/**
 * Which instance hosts an actor: computed from the hosts that the placement service reports, or without it, always this one.
 */
@NullMarked
package dev.inlay.internal.placement;

import org.jspecify.annotations.NullMarked;
