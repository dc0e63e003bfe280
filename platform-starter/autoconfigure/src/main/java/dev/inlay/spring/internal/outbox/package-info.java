/** The transactional outbox and its relay. */
@NullMarked
package dev.inlay.spring.internal.outbox;

import org.jspecify.annotations.NullMarked;
