// The picture `timeline`.

import spaceTime from './space-time.ts';

export default { ...spaceTime, about: 'roles and terms over time', button: { label: 'Timeline' } };
