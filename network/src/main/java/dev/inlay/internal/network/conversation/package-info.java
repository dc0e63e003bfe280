/** What the components for hosted language models have in common, whichever SDK writes their requests. */
@NullMarked
package dev.inlay.internal.network.conversation;

import org.jspecify.annotations.NullMarked;
