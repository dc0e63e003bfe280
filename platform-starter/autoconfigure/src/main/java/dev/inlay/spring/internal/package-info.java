/** What several parts of the starter share. */
@NullMarked
package dev.inlay.spring.internal;

import org.jspecify.annotations.NullMarked;
