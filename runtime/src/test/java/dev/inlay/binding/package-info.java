/** Tests of the building block for bindings. */
@NullMarked
package dev.inlay.binding;

import org.jspecify.annotations.NullMarked;
