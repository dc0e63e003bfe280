@NullMarked
package dev.inlay.spring.tiers;

import org.jspecify.annotations.NullMarked;
