/** The examples of the guide to bindings: an application of its own, since it needs its components. */
@NullMarked
package dev.inlay.docs.bindings;

import org.jspecify.annotations.NullMarked;
