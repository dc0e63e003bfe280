/** Reads from class files what the methods on a stack do around a call. */
@NullMarked
package dev.inlay.internal.workflow.typed.bytecode;

import org.jspecify.annotations.NullMarked;
