/** Reads the class files of an application. No API. */
@NullMarked
package dev.inlay.internal.bytecode;

import org.jspecify.annotations.NullMarked;
