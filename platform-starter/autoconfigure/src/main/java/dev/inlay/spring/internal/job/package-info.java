/** Jobs and tasks as methods of beans, also in the application's transactions. */
@NullMarked
package dev.inlay.spring.internal.job;

import org.jspecify.annotations.NullMarked;
