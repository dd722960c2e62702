package dev.holdpoint.cli.init;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the shop the roster and the tiers that {@code init} writes for ada alone, at {@link Shop#NOW}. */
public final class SoloSettings {
    private SoloSettings() {}

    public static void adjust(Shop shop, HasMetadata settings) {
        if (settings instanceof ApproverRoster roster) {
            Approver ada = new Approver(
                    new ForgeDirectory.Profile(1, "ada", "Ada", List.of("ada@shop.example"), false, false),
                    List.of(shop.key("ada").key()),
                    List.of());
            Team team = new Team(List.of(ada), Optional.empty(), Map.of("claude", ada));
            roster.setSpec(StarterFiles.roster(team, "git.shop.example", Optional.empty(), Shop.NOW)
                    .getSpec());
        } else if (settings instanceof ChangePolicy policy) {
            try {
                HasMetadata production = SettingsFile.read("policy", new StarterPolicy(1).text(Shop.NOW))
                        .getFirst();
                policy.getSpec().tiers = ((ChangePolicy) production).getSpec().tiers;
                policy.getSpec().roundHours = ((ChangePolicy) production).getSpec().roundHours;
            } catch (SettingsFile.Unreadable e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
