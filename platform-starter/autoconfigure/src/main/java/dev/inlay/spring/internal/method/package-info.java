/** Methods of beans that the runtime calls. */
@NullMarked
package dev.inlay.spring.internal.method;

import org.jspecify.annotations.NullMarked;
