/** Reads the class files of an application. */
@NullMarked
package dev.inlay.internal.bytecode;

import org.jspecify.annotations.NullMarked;
