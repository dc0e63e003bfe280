/** Tests of input bindings in applications. */
@NullMarked
package dev.inlay.spring.binding;

import org.jspecify.annotations.NullMarked;
