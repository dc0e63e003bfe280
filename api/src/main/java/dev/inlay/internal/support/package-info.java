/** What the types of the API need for their own methods, and share with the engines. */
@NullMarked
package dev.inlay.internal.support;

import org.jspecify.annotations.NullMarked;
