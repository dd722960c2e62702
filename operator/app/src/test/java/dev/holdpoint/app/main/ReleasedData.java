package dev.holdpoint.app.main;

import java.nio.file.Path;
import java.util.List;

/** A release whose files are in {@code compat/}, with the first roster, the head and the length of its ledger. */
public record ReleasedData(String commit, String root, String head, int entries) {
    public static List<ReleasedData> all() {
        return List.of(
                new ReleasedData(
                        "f4f5efe1",
                        "a58f87329b87cfc78799b25da1f52dc76e4d2831ada99ca466b2c80ba36e7c8f",
                        "64781aef57ee34b52a8dd3e3d5ffd440e0441982ee122cfef97d7d4e69c16fae",
                        17),
                new ReleasedData(
                        "66e7d4ff",
                        "85e960528c77688ee7358baf030537fa869f60cf8ddf6c49e0f1c2c04859b1a7",
                        "b47ed12874cc7145bc2d8ddc68e3d3460803c282ed60f26aceda1f16f7b012a1",
                        26),
                new ReleasedData(
                        "449d2376",
                        "816144ae64444135bc9b4a1d25d454552da77209c9251a1bc39a563ee1032be8",
                        "b7c73f94817465c55ae4094f7b7e51962cd52deaaa063c71ec2b8d339576c5fa",
                        26),
                new ReleasedData(
                        "ec0017f2",
                        "a06696bab4b3afa1d5e4cd7eb55dc3447cff45150f1c9dc66d8e986b7a99a4e4",
                        "4e803583abb443fcdeb370ed3f92d02d900eee4034848e84df78fae523044dd3",
                        26),
                new ReleasedData(
                        "646d7d61",
                        "180a3e3b44b583765f41ef14ffd90a38e125300c3737fb96b039fed115c2340c",
                        "c375dcfce9615c6b6675d085731d1d1c4b3f71c23fc1fbdc4b6b2eb3b84fc06b",
                        73),
                new ReleasedData(
                        "2181a607",
                        "761a360ac9a0d8be37ea7334b9b8173cdfae2e98a2d20242775e8319bd3d431a",
                        "771b3e75ee90762437288617e08d611055a334fb184b7f2cc13c2e57fb38d713",
                        123));
    }

    public static ReleasedData of(String commit) {
        return all().stream().filter(it -> it.commit.equals(commit)).findFirst().orElseThrow();
    }

    public Path file(String name) {
        return Path.of(System.getProperty("holdpoint.root"), "operator/app/src/test/resources/compat", commit, name);
    }
}
