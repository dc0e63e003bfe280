/** The table of the transactional inbox. */
@NullMarked
package dev.inlay.spring.internal.inbox;

import org.jspecify.annotations.NullMarked;
