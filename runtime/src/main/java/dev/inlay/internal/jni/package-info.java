/** Loads the native libraries of dependencies. */
@NullMarked
package dev.inlay.internal.jni;

import org.jspecify.annotations.NullMarked;
