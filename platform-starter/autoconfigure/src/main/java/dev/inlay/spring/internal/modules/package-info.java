/** Refuses a start of the slim starter that lacks a module which the application needs. */
@NullMarked
package dev.inlay.spring.internal.modules;

import org.jspecify.annotations.NullMarked;
