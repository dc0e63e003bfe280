/** What the runtime's own actors need, as those of workflows. */
@NullMarked
package dev.inlay.actor.internal;

import org.jspecify.annotations.NullMarked;
