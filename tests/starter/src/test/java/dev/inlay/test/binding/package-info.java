/** Tests of the test support for bindings. */
@NullMarked
package dev.inlay.test.binding;

import org.jspecify.annotations.NullMarked;
