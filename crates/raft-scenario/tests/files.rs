//! The encodings in which editors save texts.

use raft_scenario::{Undecodable, decode};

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
        text.replace('\n', "\r").into_bytes(),
        text.replace('\n', "\u{2028}").into_bytes(),
    ] {
        assert_eq!(decode(&bytes).as_deref(), Ok(text));
    }
    assert_eq!(decode(b"raft 1\r\n").as_deref(), Ok("raft 1\r\n"));
    assert_eq!(decode(b""), Ok(String::new()));
    for binary in [
        &b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..],
        b"\x1f\x8b\x08\0",
        &little,
        &big,
        b"raft\0 1",
        b"\0\0\0\0",
        b"\xff\xfe\0\xd8",
    ] {
        assert_eq!(decode(binary), Err(Undecodable::Binary), "{binary:?}");
    }
}

#[test]
fn another_encoding_is_refused_with_its_line() {
    let texts: &[&[u8]] = &[
        b"\xc1\xec\xb5\xbc\xd5\xdf\xe5\xb4\xbb\xfa", // 领导者宕机 in GBK
        b"\xe5\xb4\xbb\xfa",                         // 宕机 in GBK
        b"\xb7\xed\xbe\xf7",                         // 當機 in Big5
        b"\x83\x8a\x81\x5b\x83\x5f\x81\x5b\x95\x5c", // リーダー表 in Shift_JIS
        b"\xb8\xae\xb4\xf5",                         // 리더 in EUC-KR
        b"\xd1\xe1\xee\xe9",                         // Сбой in Windows-1251
        b"\x62\xb3\xb9\x64",                         // błąd in Windows-1250
        b"P\xf8ehled",                               // Přehled in Windows-1250
        b"Gr\xf6\xdfe",                              // Größe in Windows-1252
    ];
    for text in texts {
        let error = decode(&[b"raft 1\r\ntitle ", *text, b"\r\n@1s end"].concat()).unwrap_err();
        assert_eq!(error.to_string(), "line 2 has another encoding: save it as UTF-8");
    }
}
