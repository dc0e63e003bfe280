/** Lets the default state store take part in the transactions of the application. */
@NullMarked
package dev.inlay.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
