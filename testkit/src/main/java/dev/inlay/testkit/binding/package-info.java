/** The compatibility kits of input and output bindings. */
@NullMarked
package dev.inlay.testkit.binding;

import org.jspecify.annotations.NullMarked;
