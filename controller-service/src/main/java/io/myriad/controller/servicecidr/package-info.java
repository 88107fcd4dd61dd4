/** Protects ServiceCIDRs from deletion while Services use their addresses. */
@NullMarked
package io.myriad.controller.servicecidr;

import org.jspecify.annotations.NullMarked;
