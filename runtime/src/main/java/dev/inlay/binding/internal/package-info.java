/** What the heads, the starter and the test support need of bindings. */
@NullMarked
package dev.inlay.binding.internal;

import org.jspecify.annotations.NullMarked;
