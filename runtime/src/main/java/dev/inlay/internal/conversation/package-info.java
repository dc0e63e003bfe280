/** Calls language models. */
@NullMarked
package dev.inlay.internal.conversation;

import org.jspecify.annotations.NullMarked;
