/** Calls output bindings, and delivers the events of input bindings. */
@NullMarked
package dev.inlay.internal.binding;

import org.jspecify.annotations.NullMarked;
