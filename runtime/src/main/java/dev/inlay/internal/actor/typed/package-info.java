/**
 * Actors as Java objects: hosts the objects of annotated classes, and calls any actor by an interface.
 */
@NullMarked
package dev.inlay.internal.actor.typed;

import org.jspecify.annotations.NullMarked;
