/** Gives the events of input bindings to methods of beans and to controllers. */
@NullMarked
package dev.inlay.spring.internal.binding;

import org.jspecify.annotations.NullMarked;
