@NullMarked
package dev.inlay.component.middleware.internal.oauth;

import org.jspecify.annotations.NullMarked;
