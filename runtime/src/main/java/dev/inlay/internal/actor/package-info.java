/** Routes the calls of actors, gives each actor one turn at a time, and saves its state. */
@NullMarked
package dev.inlay.internal.actor;

import org.jspecify.annotations.NullMarked;
