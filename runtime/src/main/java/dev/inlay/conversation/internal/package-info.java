/** An exception whose class name the histories of workflows store. */
@NullMarked
package dev.inlay.conversation.internal;

import org.jspecify.annotations.NullMarked;
