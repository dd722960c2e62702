package dev.holdpoint.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.Pages;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * What our adapters rely on when they store something in an API server: on {@link KubeServer}, before which their own tests
 * run, and on a real one. Ingresses have a status and, here, no controller that writes it.
 */
public interface ApiServerContract {
    /** A namespace in which nobody else writes. */
    record Place(KubernetesClient client, String namespace) {}

    Place place();

    private static ConfigMap map(Place place, String name, Map<String, String> labels) {
        return place.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(place.namespace())
                        .withName(name)
                        .withLabels(labels)
                        .endMetadata()
                        .addToData("by", "first")
                        .build())
                .create();
    }

    private static ConfigMap said(ConfigMap seen, String by) {
        return new ConfigMapBuilder(seen).addToData("by", by).build();
    }

    private static ConfigMap now(Place place, ConfigMap of) {
        return place.client().resource(of).get();
    }

    private static Ingress ingress(Place place) {
        return place.client()
                .resource(new IngressBuilder()
                        .withNewMetadata()
                        .withNamespace(place.namespace())
                        .withName("way-in")
                        .endMetadata()
                        .withNewSpec()
                        .withIngressClassName("first")
                        .withNewDefaultBackend()
                        .withNewService()
                        .withName("shop")
                        .withNewPort()
                        .withNumber(80)
                        .endPort()
                        .endService()
                        .endDefaultBackend()
                        .endSpec()
                        .build())
                .create();
    }

    /** The same with another class in its spec and this host in its status. */
    private static Ingress edited(Ingress seen, String host) {
        return new IngressBuilder(seen)
                .editSpec()
                .withIngressClassName("second")
                .endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withHostname(host)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
    }

    private static List<String> hosts(Ingress of) {
        return of.getStatus() == null || of.getStatus().getLoadBalancer() == null
                ? List.of()
                : of.getStatus().getLoadBalancer().getIngress().stream()
                        .map(one -> one.getHostname())
                        .toList();
    }

    /** The status with which this is refused; 0 when it is not. */
    private static int refusal(Callable<?> request) throws Exception {
        try {
            request.call();
            return 0;
        } catch (KubernetesClientException e) {
            return e.getCode();
        }
    }

    private static int delete(Place place, ConfigMap which, String version, String uid) throws Exception {
        String path = "/api/v1/namespaces/" + place.namespace() + "/configmaps/"
                + which.getMetadata().getName();
        return refusal(() -> place.client()
                .raw(
                        path,
                        "DELETE",
                        new DeleteOptionsBuilder()
                                .withNewPreconditions(version, uid)
                                .build()));
    }

    @Test
    default void a_name_is_taken_once() throws Exception {
        Place place = place();
        ConfigMap first = map(place, "one", Map.of());
        assertThat(refusal(() -> map(place, "one", Map.of("a", "b")))).isEqualTo(409);
        assertThat(now(place, first)).isEqualTo(first);
    }

    @Test
    default void what_is_not_there_is_not_found() throws Exception {
        Place place = place();
        ConfigMap gone = map(place, "one", Map.of());
        assertThat(delete(place, gone, null, null)).isZero();
        assertThat(now(place, gone)).isNull();
        assertThat(delete(place, gone, null, null)).isEqualTo(404);
        assertThat(refusal(() -> place.client().resource(said(gone, "late")).update()))
                .isEqualTo(404);
        assertThat(map(place, "one", Map.of()).getMetadata().getUid())
                .as("another of the same name")
                .isNotEqualTo(gone.getMetadata().getUid());
    }

    @Test
    default void of_two_that_write_over_the_same_version_one_must_read_again() throws Exception {
        Place place = place();
        ConfigMap seen = map(place, "one", Map.of());
        ConfigMap written = place.client().resource(said(seen, "me")).update();
        assertThat(written.getMetadata().getResourceVersion())
                .isNotEqualTo(seen.getMetadata().getResourceVersion());
        assertThat(refusal(() -> place.client().resource(said(seen, "you")).update()))
                .isEqualTo(409);
        assertThat(now(place, seen).getData()).containsEntry("by", "me");
    }

    @Test
    default void a_status_is_written_apart_from_the_rest() throws Exception {
        Place place = place();
        Ingress seen = ingress(place);
        Ingress told = place.client().resource(edited(seen, "one")).updateStatus();
        assertThat(hosts(told)).containsExactly("one");
        assertThat(told.getSpec().getIngressClassName()).isEqualTo("first");
        assertThat(refusal(() -> place.client().resource(edited(seen, "late")).updateStatus()))
                .isEqualTo(409);

        Ingress changed = place.client().resource(edited(told, "two")).update();
        assertThat(changed.getSpec().getIngressClassName()).isEqualTo("second");
        assertThat(hosts(changed)).containsExactly("one");
    }

    @Test
    default void labels_choose_by_value_by_name_and_by_both() {
        Place place = place();
        map(place, "one", Map.of("change", "a", "kind", "plan"));
        map(place, "two", Map.of("change", "a"));
        map(place, "three", Map.of("change", "b", "kind", ""));
        var all = place.client().configMaps().inNamespace(place.namespace());
        assertThat(all.withLabel("change", "a").list().getItems())
                .extracting(map -> map.getMetadata().getName())
                .containsExactlyInAnyOrder("one", "two");
        assertThat(all.withLabel("kind").list().getItems())
                .extracting(map -> map.getMetadata().getName())
                .containsExactlyInAnyOrder("one", "three");
        assertThat(all.withLabels(Map.of("change", "a", "kind", "plan")).list().getItems())
                .extracting(map -> map.getMetadata().getName())
                .containsExactly("one");
        assertThat(all.withLabel("change", "c").list().getItems()).isEmpty();
    }

    @Test
    default void what_is_many_comes_in_pages() {
        Place place = place();
        Set<String> made = new TreeSet<>();
        for (int i = 0; i <= Pages.SIZE; i++) {
            made.add(map(place, "one-of-many-" + i, Map.of("many", "yes"))
                    .getMetadata()
                    .getName());
        }
        List<Integer> sizes = new ArrayList<>();
        Set<String> read = new TreeSet<>();
        Pages.each(
                (ListOptions page) -> {
                    KubernetesResourceList<ConfigMap> some = place.client()
                            .configMaps()
                            .inNamespace(place.namespace())
                            .withLabel("many")
                            .list(page);
                    sizes.add(some.getItems().size());
                    return some;
                },
                map -> read.add(map.getMetadata().getName()));
        assertThat(read).isEqualTo(made);
        assertThat(sizes).containsExactly((int) Pages.SIZE, 1);
    }

    @Test
    default void secrets_are_chosen_by_their_type() {
        Place place = place();
        for (String name : List.of("plan", "state")) {
            place.client()
                    .resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(place.namespace())
                            .withName(name)
                            .endMetadata()
                            .withType("example.dev/" + name)
                            .build())
                    .create();
        }
        assertThat(place.client()
                        .secrets()
                        .inNamespace(place.namespace())
                        .withField("type", "example.dev/state")
                        .list()
                        .getItems())
                .extracting(secret -> secret.getMetadata().getName())
                .containsExactly("state");
    }

    @Test
    default void only_what_was_read_is_deleted() throws Exception {
        Place place = place();
        ConfigMap seen = map(place, "one", Map.of());
        ConfigMap now = place.client().resource(said(seen, "me")).update();
        String uid = now.getMetadata().getUid();
        String version = now.getMetadata().getResourceVersion();

        assertThat(delete(place, now, seen.getMetadata().getResourceVersion(), uid))
                .isEqualTo(409);
        assertThat(delete(place, now, version, "another")).isEqualTo(409);
        assertThat(now(place, now)).isEqualTo(now);
        assertThat(delete(place, now, version, uid)).isZero();
        assertThat(now(place, now)).isNull();
    }

    @Test
    default void a_name_that_is_to_be_made_up_is_another_each_time() {
        Place place = place();
        var some = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(place.namespace())
                .withGenerateName("made-")
                .endMetadata()
                .build();
        String one = place.client().resource(some).create().getMetadata().getName();
        assertThat(one).startsWith("made-");
        assertThat(place.client().resource(some).create().getMetadata().getName())
                .startsWith("made-")
                .isNotEqualTo(one);
    }
}
