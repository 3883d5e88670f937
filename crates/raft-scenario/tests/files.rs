//! The encodings in which editors save texts.

use raft_scenario::{Scenario, decode};

#[test]
fn files_are_decoded() {
    let text = "raft 1\ntitle Größe – 大\n@1s end\n";
    let wide = |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
    let (little, big) = (wide(u16::to_le_bytes), wide(u16::to_be_bytes));
    for bytes in [
        text.as_bytes().to_vec(),
        ["\u{feff}", text].concat().into_bytes(),
        [&[0xff, 0xfe], &little[..]].concat(),
        [&[0xfe, 0xff], &big[..]].concat(),
        little,
        big,
        text.replace('\n', "\r").into_bytes(),
        text.replace('\n', "\u{2028}").into_bytes(),
    ] {
        assert_eq!(decode(&bytes).as_deref(), Some(text));
    }
    assert_eq!(decode(b"raft 1\r\n").as_deref(), Some("raft 1\r\n"));
    assert_eq!(
        decode(b"title Gr\xf6\xdfe \x96 \x93x\x94").as_deref(),
        Some("title Größe – “x”")
    );
    assert_eq!(decode(b""), Some(String::new()));
    for binary in [
        &b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..],
        b"\x1f\x8b\x08",
        b"raft\0 1",
        b"\0\0\0\0",
        b"\xff\xfe\0\xd8",
    ] {
        assert_eq!(decode(binary), None, "{binary:?}");
    }
}

#[test]
fn western_texts_are_read_as_windows_1252() {
    for text in [
        "Eleição",
        "«\u{a0}Été\u{a0}» à 5 µs",
        "¿Él?",
        "hääyö",
        "þú þýðir",
        "§§ 5 ±1°",
        "créée",
        "»groß«",
    ] {
        let bytes: Vec<u8> = text.chars().map(|c| u8::try_from(c).unwrap()).collect();
        assert_eq!(decode(&bytes).as_deref(), Some(text));
    }
}

#[test]
fn another_encoding_is_refused_except_in_comments() {
    let texts: &[&[u8]] = &[
        b"\xc1\xec\xb5\xbc\xd5\xdf\xe5\xb4\xbb\xfa", // 领导者宕机 in GBK
        b"\xe5\xb4\xbb\xfa",                         // 宕机 in GBK
        b"\xb7\xed\xbe\xf7",                         // 當機 in Big5
        b"\x83\x8a\x81\x5b\x83\x5f\x81\x5b\x95\x5c", // リーダー表 in Shift_JIS
        b"\xb8\xae\xb4\xf5",                         // 리더 in EUC-KR
        b"\xd1\xe1\xee\xe9",                         // Сбой in Windows-1251
        b"\x62\xb3\xb9\x64",                         // błąd in Windows-1250
    ];
    for text in texts {
        let parse = |before: &str, after: &str| {
            Scenario::parse(
                &decode(&[b"raft 1\n", before.as_bytes(), text, after.as_bytes()].concat()).unwrap(),
            )
        };
        for (before, after) in [("title ", ""), ("@1s say \"", "\""), ("@1s crash S1", "")] {
            let error = parse(before, after).unwrap_err();
            assert!(
                error.line == 2 && error.expected.ends_with("Save it as UTF-8"),
                "{error}"
            );
        }
        assert_eq!(parse("# ", "\n@1s end"), Scenario::parse("raft 1\n@1s end"));
    }
}
