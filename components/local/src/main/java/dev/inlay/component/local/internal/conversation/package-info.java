/** A language model for trials, which needs no service. */
@NullMarked
package dev.inlay.component.local.internal.conversation;

import org.jspecify.annotations.NullMarked;
